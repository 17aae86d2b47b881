using Jarvis.Platform.Search;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Platform.Search;

public sealed class SemanticSearchTests(ITestOutputHelper output)
{
    private static readonly Capability[] Entries =
    [
        new(CapabilityKind.Tool, "temperature", "Temperature", "Sensor readings.", null, ["is {node} overheating"]),
        new(CapabilityKind.Tool, "spend", "Spend", "Model costs.", null, ["what is my bill"]),
    ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_model_is_loaded_only_for_a_sentence_and_unloaded_when_idle()
    {
        using var rig = new IndexRig(TestEncoderModel.Folder, Entries);
        Assert.NotEmpty(rig.Index.Suggest("bill", _ => true, 1));
        Assert.False(rig.Model.IsLoaded);

        Assert.Equal("spend", await FindAsync(rig, "how much money did I pay"));
        Assert.True(rig.Model.IsLoaded);

        rig.Time.Advance(EmbeddingModel.IdleTimeout);
        Assert.False(rig.Model.IsLoaded);
        Assert.Equal("temperature", await FindAsync(rig, "too hot in there"));
    }

    [Fact]
    public void Embeddings_are_computed_once_and_again_if_their_record_is_damaged()
    {
        string[] texts = ["first", "second"];
        using var data = new TestFolder();
        using var first = new IndexRig(TestEncoderModel.Folder, Entries, data.Path);
        var computed = first.Cache.GetOrCompute(texts, Cancellation);

        using var restarted = new IndexRig(TestEncoderModel.Folder, Entries, data.Path);
        Assert.Equal(computed, restarted.Cache.GetOrCompute(texts, Cancellation));
        Assert.False(restarted.Model.IsLoaded);

        var bytes = File.ReadAllBytes(data.File(EmbeddingCache.FileName));
        bytes[100] ^= 0xFF;
        File.WriteAllBytes(data.File(EmbeddingCache.FileName), bytes[..^7]);
        Assert.Equal(computed, restarted.Cache.GetOrCompute(texts, Cancellation));
        Assert.True(restarted.Model.IsLoaded);
    }

    [Fact]
    public async Task A_search_never_waits_for_the_embedding_model()
    {
        using var data = new TestFolder();
        using var release = new ManualResetEventSlim();
        // The model needs the clock for its first text, so a blocked clock holds up the embedding.
        using var model = new EmbeddingModel(
            TestEncoderModel.Folder,
            new BlockingClock(release),
            NullLogger<EmbeddingModel>.Instance
        );
        using var index = new CapabilityIndex(
            () => new(Entries),
            model,
            new(model, new(data.Path), NullLogger<EmbeddingCache>.Instance)
        );

        var byWords = index.Search("show my bill", _ => true, 1);
        var byMeaning = index.Search("too hot in there", _ => true, 1);
        release.Set();
        await index.PrepareAsync(Cancellation);
        using var restarted = new IndexRig(TestEncoderModel.Folder, Entries, data.Path);
        await restarted.Index.PrepareAsync(Cancellation);
        var isLoaded = restarted.Model.IsLoaded;
        var afterRestart = restarted.Index.Search("too hot in there", _ => true, 1);

        Assert.Equal("spend", Assert.Single(byWords).Capability.Id);
        Assert.Empty(byMeaning);
        Assert.True(isLoaded);
        Assert.Equal("temperature", Assert.Single(afterRestart).Capability.Id);
    }

    [Fact]
    public async Task The_search_works_if_the_cache_cannot_be_written()
    {
        using var data = new TestFolder();
        Directory.CreateDirectory(data.File(EmbeddingCache.FileName));
        using var rig = new IndexRig(TestEncoderModel.Folder, Entries, data.Path);

        Assert.Equal("spend", await FindAsync(rig, "how much money did I pay"));
    }

    [Fact]
    public async Task A_damaged_model_falls_back_to_words()
    {
        using var model = new TestFolder();
        await File.WriteAllTextAsync(model.File(SentenceEncoder.ModelFile), "damaged", Cancellation);
        using var rig = new IndexRig(model.Path, Entries);

        Assert.Equal("spend", await FindAsync(rig, "show my bill"));
        Assert.False(rig.Model.IsAvailable);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Messages_that_are_not_examples_find_their_tool()
    {
        using var rig = new IndexRig(TestEncoderModel.Folder);
        await rig.Index.PrepareAsync(Cancellation);
        using var reader = new StreamReader(GetType().Assembly.GetManifestResourceStream("messages.tsv")!);
        var lines = (await reader.ReadToEndAsync(Cancellation)).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var results = new List<(bool HasTool, int Rank, bool IsConfident)>();
        foreach (var cells in lines.Skip(1).Select(line => line.Split('\t')))
        {
            var found = rig.Index.Search(cells[1], IsToolForVms, 3);
            var rank = found.Select(match => match.Capability.Id).ToList().IndexOf(cells[0]);
            results.Add((cells[0] != "-", rank, found[0].IsConfident));
            if (rank != 0 && found[0].IsRelevant)
            {
                output.WriteLine($"{cells[1]}: {found[0].Capability.Id} {found[0].Score:0.00} {found[0].IsConfident}");
            }
        }

        double total = results.Count(result => result.HasTool);
        var first = results.Count(result => result.Rank == 0);
        var firstThree = results.Count(result => result.Rank >= 0);
        var right = results.Count(result => result.IsConfident && result.Rank == 0);
        var wrong = results.Count(result => result.IsConfident && result.HasTool && result.Rank != 0);
        var withoutTool = results.Count(result => result.IsConfident && !result.HasTool);
        output.WriteLine(
            $"Of {total}: first {first}, among three {firstThree}, confident and right {right}, confident and wrong {wrong}. "
                + $"Confident without a tool: {withoutTool} of {results.Count - total}."
        );
        Assert.InRange(first / total, 0.78, 1);
        Assert.InRange(firstThree / total, 0.93, 1);
        Assert.InRange(right / total, 0.45, 1);
        Assert.InRange(wrong / total, 0, 0.04);
        Assert.InRange(withoutTool, 0, 4);
    }

    /// <summary>The chat knows the type of a guest, and the messages are labelled for a VM.</summary>
    private static bool IsToolForVms(Capability entry) =>
        entry.Kind is CapabilityKind.Tool
        && entry.Id
            is not (
                "start_container"
                or "stop_container"
                or "shutdown_container"
                or "restart_container"
                or "destroy_container"
            );

    private static async Task<string> FindAsync(IndexRig rig, string text)
    {
        await rig.Index.PrepareAsync(Cancellation);
        return Assert.Single(rig.Index.Search(text, _ => true, 1)).Capability.Id;
    }

    private sealed class BlockingClock(ManualResetEventSlim release) : FakeTimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            release.Wait(Cancellation);
            return base.CreateTimer(callback, state, dueTime, period);
        }
    }
}
