import CLI

await Estoque.start()
