import Program

await Estoque.start()
