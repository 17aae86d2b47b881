using Jarvis.Server.Assistant.Memory;
using Jarvis.Server.Platform.Persistence;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Assistant.Memory;

/// <summary>The memory services on their own database and fake clock, without a server.</summary>
internal sealed class MemoryRig : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly AppDb _db;
    private readonly EmbeddingGenerator _embeddings;

    private MemoryRig(MemoryOptions options)
    {
        Data = new(_folder.File("data"));
        _db = new(Data, Time, NullLogger<AppDb>.Instance);
        _embeddings = new(Options.Create(options), NullLogger<EmbeddingGenerator>.Instance);
        Store = new(_db, Options.Create(options), Time);
        Search = new(Store, _embeddings, Time);
    }

    public FakeTimeProvider Time { get; } = new(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));

    public DataFolder Data { get; }

    public MemoryStore Store { get; }

    public MemorySearch Search { get; }

    public bool EncoderAvailable => _embeddings.IsAvailable;

    public static CancellationToken CancellationToken => TestContext.Current.CancellationToken;

    public static async Task<MemoryRig> StartAsync(string modelFolder = "/nowhere")
    {
        var rig = new MemoryRig(new() { ModelFolder = modelFolder });
        await rig._db.StartingAsync(CancellationToken);
        return rig;
    }

    public Task<MemoryEntry> AddAsync(
        string text,
        MemoryTier tier = MemoryTier.Semantic,
        bool proposed = false,
        string userName = "tom"
    ) =>
        Store.AddAsync(
            new(userName, tier, text, "test") { Proposed = proposed, Tainted = proposed },
            CancellationToken
        );

    public async Task<IEnumerable<string>> ListTextsAsync() =>
        (await Store.ListAsync("tom", null, 10, CancellationToken)).Select(m => m.Text);

    public void Dispose()
    {
        _embeddings.Dispose();
        _db.Dispose();
        _folder.Dispose();
    }
}
