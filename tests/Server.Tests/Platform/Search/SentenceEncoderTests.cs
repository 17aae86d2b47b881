using System.Numerics.Tensors;
using Jarvis.Platform.Search;
using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests.Platform.Search;

public sealed class SentenceEncoderTests
{
    [Theory]
    [InlineData("Hello, World!", "[CLS] hello , world ! [SEP]")]
    [InlineData("embeddings\tof\0", "[CLS] em ##bed ##ding ##s of [SEP]")]
    [InlineData("a 😀 b", "[CLS] a [UNK] b [SEP]")]
    [InlineData("cpu > 90%\nnow [SEP]", "[CLS] cpu > 90 % now [ sep ] [SEP]")]
    public void Text_is_split_into_the_longest_known_pieces(string text, string expected)
    {
        var file = Path.Combine(TestEncoderModel.Folder, SentenceEncoder.VocabularyFile);
        var vocabulary = File.ReadAllLines(file);

        var ids = SentenceEncoder.OpenTokenizer(file).EncodeToIds(text);

        Assert.Equal(expected, string.Join(' ', ids.Select(id => vocabulary[id])));
    }

    /// <summary>The values are those of the quick start of Sentence Transformers.</summary>
    [Fact]
    public void Similarities_match_the_reference_implementation()
    {
        using var encoder = SentenceEncoder.Open(TestEncoderModel.Folder);

        var weather = encoder.Encode("The weather is lovely today.");

        Assert.Equal(0.6660f, TensorPrimitives.Dot<float>(weather, encoder.Encode("It's so sunny outside!")), 1e-3f);
        Assert.Equal(0.1046f, TensorPrimitives.Dot<float>(weather, encoder.Encode("He drove to the stadium.")), 1e-3f);
    }

    [Fact]
    public void Empty_and_very_long_texts_can_be_encoded()
    {
        using var encoder = SentenceEncoder.Open(TestEncoderModel.Folder);
        var longText = string.Concat(Enumerable.Repeat("backup of the server ", 200));

        Assert.All(encoder.Encode(""), n => Assert.Equal(0, n));
        Assert.Equal(1, TensorPrimitives.Norm<float>(encoder.Encode(longText)), 1e-5f);
    }
}
