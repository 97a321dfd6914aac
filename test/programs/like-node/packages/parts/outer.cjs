module.exports = { inner: require("./added/extra.cjs") };
