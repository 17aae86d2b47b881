using Jarvis.Server.Memory;
using Jarvis.Server.Persistence;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Memory;

/// <summary>Memory on a database and a clock of its own, with nothing else that lives by it.</summary>
internal sealed class MemoryRig : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly AppDb _db;
    private readonly Meanings _meanings;

    private MemoryRig(MemoryOptions options)
    {
        Data = new(_folder.File("data"));
        _db = new(
            Data,
            [new("memory", Memories.Tables, Memories.Changes, Memories.Joined)],
            Time,
            NullLogger<AppDb>.Instance
        );
        _meanings = new(Options.Create(options), NullLogger<Meanings>.Instance);
        Memories = new(_db, Options.Create(options), Time);
        Recall = new(Memories, _meanings, Time);
    }

    public FakeTimeProvider Time { get; } = new(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));

    public DataFolder Data { get; }

    public Memories Memories { get; }

    public Recall Recall { get; }

    public bool EncoderAvailable => _meanings.Installed;

    public static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static async Task<MemoryRig> StartAsync(string modelFolder = "/nowhere")
    {
        var rig = new MemoryRig(new() { ModelFolder = modelFolder });
        await rig._db.StartingAsync(Stop);
        return rig;
    }

    public Task<Remembered> AddAsync(
        string text,
        MemoryTier tier = MemoryTier.Semantic,
        bool proposed = false,
        string person = "tom"
    ) => Memories.AddAsync(new(person, tier, text, "test") { Proposed = proposed, Tainted = proposed }, Stop);

    public async Task<IEnumerable<string>> TextsAsync() =>
        (await Memories.ListAsync("tom", null, 10, Stop)).Select(m => m.Text);

    public void Dispose()
    {
        _meanings.Dispose();
        _db.Dispose();
        _folder.Dispose();
    }
}
