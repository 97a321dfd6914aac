module.exports = "from an added folder";
