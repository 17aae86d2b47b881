using Jarvis.Assistant.Chat;
using Jarvis.Platform.Search;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Memory search falls back to word search when the encoder's files are damaged.</summary>
public sealed class DamagedEncoderTests : IDisposable
{
    private const string Weights = SentenceEncoder.ModelFile;
    private readonly TestFolder _model = new();

    public DamagedEncoderTests()
    {
        foreach (var file in Directory.EnumerateFiles(TestEncoderModel.Folder))
        {
            File.Copy(file, _model.File(Path.GetFileName(file)));
        }
    }

    public void Dispose() => _model.Dispose();

    [Theory]
    [InlineData(Weights, "truncated")]
    [InlineData(Weights, "")]
    [InlineData(SentenceEncoder.VocabularyFile, "")]
    [InlineData(SentenceEncoder.VocabularyFile, "[UNK]\n[CLS]\n[SEP]\n")]
    public async Task A_malformed_file_falls_back_to_word_search(string file, string content)
    {
        await File.WriteAllTextAsync(_model.File(file), content, MemoryRig.CancellationToken);
        using var rig = await MemoryRig.StartAsync(_model.File("."));

        await AssertWordSearchAsync(rig);
    }

    [Fact]
    public async Task An_unreadable_weights_file_falls_back_to_word_search()
    {
        // A directory cannot be opened as a file, even by root.
        File.Delete(_model.File(Weights));
        Directory.CreateDirectory(_model.File(Weights));
        using var rig = await MemoryRig.StartAsync(_model.File("."));

        await AssertWordSearchAsync(rig);
    }

    [Fact]
    public async Task Zeroed_weights_fall_back_to_word_search()
    {
        const int IntactBytes = 1_000_000;
        using (var stream = File.OpenWrite(_model.File(Weights)))
        {
            stream.Position = IntactBytes;
            stream.Write(new byte[stream.Length - (2 * IntactBytes)]);
        }

        using var rig = await MemoryRig.StartAsync(_model.File("."));

        await AssertWordSearchAsync(rig);
    }

    [Fact]
    public async Task Weights_truncated_while_in_use_fall_back_to_word_search()
    {
        using var rig = await MemoryRig.StartAsync(_model.File("."));
        await rig.AddAsync("The printer is out of toner", MemoryTier.Episodic);
        await rig.Search.UpdateEmbeddingsAsync(MemoryRig.CancellationToken);
        Assert.True(rig.EncoderAvailable);

        using (var stream = File.Open(_model.File(Weights), FileMode.Open, FileAccess.Write, FileShare.ReadWrite))
        {
            stream.SetLength(0);
        }

        // The loaded model does not read the file again until it has been idle.
        rig.Time.Advance(EmbeddingModel.IdleTimeout);
        await AssertWordSearchAsync(rig);
    }

    private static async Task AssertWordSearchAsync(MemoryRig rig)
    {
        await rig.AddAsync("The nas was restarted", MemoryTier.Episodic);
        await rig.AddAsync("The invoice was paid", MemoryTier.Episodic);

        var found = await rig.Search.FindAsync("tom", "nas", [], 10, MemoryRig.CancellationToken);
        await rig.Search.UpdateEmbeddingsAsync(MemoryRig.CancellationToken);

        Assert.Equal("The nas was restarted", Assert.Single(found, result => result.IsRelevant).Memory.Text);
        Assert.False(rig.EncoderAvailable);
        // No invalid embedding was stored, so both memories are embedded once the encoder works again.
        Assert.Equal(2, (await rig.Store.GetWithoutEmbeddingAsync(10, MemoryRig.CancellationToken)).Count);
    }
}
