module.exports = new Function("name", "return import(name)");
