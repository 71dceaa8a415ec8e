"""nginx and HAProxy, with all their files in a check's folder."""
import contextlib
import os
import shutil
import subprocess

from checks.cluster import FILES, limited, listens
from checks.harness import eventually, missing

FLAGS = {"nginx": ("-p", ".", "-e", "stderr", "-g", "daemon off; master_process off; pid nginx.id;", "-c"),
         "haproxy": ("-f",)}
OWN_FOLDERS = "access_log off; client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;"


def installed(name):
    """Its program; skips the check if there is none."""
    program = shutil.which(name, path=os.environ["PATH"] + ":/usr/sbin")
    if not program:
        missing(f"{name} is not installed")
    return program


@contextlib.contextmanager
def running(program, settings, directory, *ports):
    name = os.path.basename(program)
    (directory / "proxy.conf").write_text(settings.replace("\nhttp {", "\nhttp { " + OWN_FOLDERS))
    with open(directory / f"{name}.log", "ab") as log:
        process = subprocess.Popen([*limited(FILES), program, *FLAGS[name], "proxy.conf"], cwd=directory, stdout=log, stderr=log)
    try:
        eventually(lambda: all(map(listens, ports)), 10, f"{name} listens")
        yield
    finally:
        process.kill()
        process.wait()
