import Connect

await ConnectCommand.start()
