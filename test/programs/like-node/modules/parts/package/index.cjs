module.exports = "for require";
