exports.named = "first";
exports.change = () => {
  exports.named = "second";
};
