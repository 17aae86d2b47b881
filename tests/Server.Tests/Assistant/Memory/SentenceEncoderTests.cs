using System.Numerics.Tensors;
using Jarvis.Server.Assistant.Memory;

namespace Jarvis.Server.Tests.Assistant.Memory;

public sealed class SentenceEncoderTests
{
    // Reference values from TensorFlow.js with @energetic-ai/embeddings 0.2.0.
    [Theory]
    [InlineData(
        "The NAS lives in the cellar.",
        new[] { 34, 5307, 141, 1651, 15, 9, 2704, 225, 6 },
        new[] { -0.058738f, 0.00453f, 0.046908f, 0.049415f, -0.045162f, 0.001007f },
        new[] { -0.060957f, 0.005018f }
    )]
    [InlineData(
        "Where is the storage box?",
        new[] { 3009, 18, 9, 5400, 1419, 54 },
        new[] { -0.020789f, -0.055896f, 0.033226f, 0.052446f, 0.058332f, 0.027585f },
        new[] { -0.058664f, 0.051115f }
    )]
    [InlineData(
        "pve2 has 64 GB of RAM — ECC, naïve 漢字 ok",
        new[] { 581, 105, 288, 61, 6241, 223, 190, 14, 7286, 405, 184, 3660, 8, 1216, 0, 105, 30, 0, 2303 },
        new[] { 0.023473f, -0.061402f, -0.032665f, 0.022998f, -0.056563f, 0.029345f },
        new[] { -0.009314f, 0.059649f }
    )]
    [InlineData(
        "backup",
        new[] { 163, 375 },
        new[] { -0.052638f, -0.05296f, 0.052829f, 0.018117f, 0.037875f, 0.047269f },
        new[] { -0.052156f, -0.050921f }
    )]
    public void Tokens_and_embeddings_match_the_reference_implementation(
        string text,
        int[] tokenIds,
        float[] first,
        float[] last
    )
    {
        using var encoder = SentenceEncoder.Open(TestEncoderModel.Folder);

        var vector = encoder.Encode(text);

        Assert.Equal(
            tokenIds,
            SentencePieceTokenizer
                .Read(File.ReadAllBytes(Path.Combine(TestEncoderModel.Folder, "vocab.json")))
                .Tokenize(text)
        );
        Assert.Equal(SentenceEncoder.Dimensions, vector.Length);
        Assert.All(first.Zip(vector), pair => Assert.Equal(pair.First, pair.Second, 2e-5f));
        Assert.All(last.Zip(vector[^2..]), pair => Assert.Equal(pair.First, pair.Second, 2e-5f));
        Assert.Equal(1, TensorPrimitives.Norm<float>(vector), 1e-5f);
    }

    [Fact]
    public void Empty_and_very_long_texts_can_be_encoded()
    {
        using var encoder = SentenceEncoder.Open(TestEncoderModel.Folder);

        Assert.All(encoder.Encode(""), n => Assert.Equal(0, n));
        Assert.Equal(
            1,
            TensorPrimitives.Norm<float>(
                encoder.Encode(string.Concat(Enumerable.Repeat("backup of the server ", 200)))
            ),
            1e-5f
        );
    }

    [Fact]
    public void Weights_that_do_not_match_the_manifest_are_rejected()
    {
        using var folder = new TestFolder();
        foreach (var file in Directory.EnumerateFiles(TestEncoderModel.Folder))
        {
            File.Copy(file, folder.File(Path.GetFileName(file)));
        }

        using (var shard = File.Open(folder.File("group1-shard7of7"), FileMode.Open))
        {
            shard.SetLength(1_000);
        }

        Assert.Contains(
            "model.json declares",
            Assert.Throws<InvalidDataException>(() => SentenceEncoder.Open(folder.File("."))).Message,
            StringComparison.Ordinal
        );
    }
}
