using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Platform.Search;

/// <summary>A capability index with its own model and cache, without a server.</summary>
internal sealed class IndexRig : IDisposable
{
    private readonly TestFolder _folder = new();

    /// <param name="modelFolder">The folder of the embedding model.</param>
    /// <param name="entries">By default, the product's tools, pages and manual.</param>
    /// <param name="dataFolder">By default, a new folder.</param>
    public IndexRig(string modelFolder, IReadOnlyList<Capability>? entries = null, string? dataFolder = null)
    {
        Model = new(modelFolder, Time, NullLogger<EmbeddingModel>.Instance);
        Cache = new(Model, new DataFolder(dataFolder ?? _folder.Path), NullLogger<EmbeddingCache>.Instance);
        Index = new(
            () => new(entries ?? CapabilitySource.Read(ProductCatalogue.Instance, ManualReader.ReadAll())),
            Model,
            Cache
        );
    }

    public FakeTimeProvider Time { get; } = new();

    public EmbeddingModel Model { get; }

    public EmbeddingCache Cache { get; }

    public CapabilityIndex Index { get; }

    public void Dispose()
    {
        Index.Dispose();
        Model.Dispose();
        _folder.Dispose();
    }
}

/// <summary>The product's index without the embedding model.</summary>
public sealed class WordIndexFixture : IDisposable
{
    private readonly IndexRig _rig = new("/nowhere");

    internal CapabilityIndex Index => _rig.Index;

    public void Dispose() => _rig.Dispose();
}
