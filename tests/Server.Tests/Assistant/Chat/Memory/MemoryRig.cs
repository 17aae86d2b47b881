using System.Diagnostics.CodeAnalysis;
using Jarvis.Assistant.Chat;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>The memory services on their own database and fake clock, without a server.</summary>
internal sealed class MemoryRig : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly AppDb _db;
    private readonly EmbeddingModel _model;
    private IEmbeddingGenerator<string, Embedding<float>> _generator;
    private EmbeddingService _embeddings;

    private MemoryRig(MemoryOptions options)
    {
        Data = new(_folder.File("data"));
        _db = new(Data, Time, NullLogger<AppDb>.Instance);
        _model = new(options.ModelFolder, Time, NullLogger<EmbeddingModel>.Instance);
        Store = new(_db, Options.Create(options), Time);
        UseEmbeddings(new());
    }

    public FakeTimeProvider Time { get; } = new(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));

    public DataFolder Data { get; }

    public MemoryStore Store { get; }

    public MemorySearch Search { get; private set; }

    public bool EncoderAvailable => _embeddings.IsAvailable;

    public static CancellationToken CancellationToken => TestContext.Current.CancellationToken;

    public static async Task<MemoryRig> StartAsync(string modelFolder = "/nowhere")
    {
        var rig = new MemoryRig(new() { ModelFolder = modelFolder });
        await rig._db.StartingAsync(CancellationToken);
        return rig;
    }

    /// <summary>Recreates the search on the same database, as a restart with other settings does.</summary>
    [MemberNotNull(nameof(_generator), nameof(_embeddings), nameof(Search))]
    public void UseEmbeddings(EmbeddingServerOptions server)
    {
        _generator?.Dispose();
        Search?.Dispose();
        _generator = server.Endpoint is null
            ? new BuiltInEmbeddingGenerator(_model)
            : new OpenAiCompatibleEmbeddingGenerator(
                server,
                new(server.KeyFile, server.KeyVariable, Environment.GetEnvironmentVariable),
                TestHttpClients.Handlers,
                Time
            );
        _embeddings = new(_generator, Options.Create(server), Time, NullLogger<EmbeddingService>.Instance);
        Search = new(Store, _embeddings, Time);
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
        Search.Dispose();
        _generator.Dispose();
        _model.Dispose();
        _db.Dispose();
        _folder.Dispose();
    }
}
