using Jarvis.Server.Assistant.Providers;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Assistant.Memory;

/// <summary>Computes embeddings with the bundled encoder, which is opened on first use. If its files are missing or
/// damaged, it stays disabled until the next start and memory search falls back to word search.</summary>
internal sealed partial class BuiltInEmbeddingGenerator : IEmbeddingGenerator<string, Embedding<float>>
{
    private readonly Lazy<SentenceEncoder?> _encoder;
    private readonly string _folder;
    private readonly ILogger<BuiltInEmbeddingGenerator> _log;
    private bool _disabled;

    public BuiltInEmbeddingGenerator(IOptions<MemoryOptions> options, ILogger<BuiltInEmbeddingGenerator> log)
    {
        _folder = Path.GetFullPath(
            options.Value.ModelFolder is { Length: > 0 } folder
                ? folder
                : Path.Combine(AppContext.BaseDirectory, "models")
        );
        _log = log;
        _encoder = new(Open);
    }

    /// <summary>Whether the encoder is installed and has not failed. Does not open it.</summary>
    public bool IsAvailable =>
        !Volatile.Read(ref _disabled) && (_encoder.IsValueCreated || File.Exists(Path.Combine(_folder, "model.json")));

    /// <exception cref="ProviderException">The encoder is unavailable. The cause has been logged.</exception>
    public Task<GeneratedEmbeddings<Embedding<float>>> GenerateAsync(
        IEnumerable<string> values,
        EmbeddingGenerationOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        var embeddings = new GeneratedEmbeddings<Embedding<float>>();
        foreach (var text in values)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var vector = Encode(text)
                ?? throw new ProviderException(
                    "Sentence encoder",
                    ProviderErrorKind.Model,
                    "The encoder is unavailable."
                );
            embeddings.Add(new(vector));
        }

        return Task.FromResult(embeddings);
    }

    public object? GetService(Type serviceType, object? serviceKey = null) =>
        serviceKey is null && serviceType.IsInstanceOfType(this) ? this : null;

    public void Dispose()
    {
        if (_encoder is { IsValueCreated: true, Value: { } encoder })
        {
            encoder.Dispose();
        }
    }

    /// <summary>Returns the embedding of a text, or null if the encoder is unavailable.</summary>
    private float[]? Encode(string text)
    {
        if (Volatile.Read(ref _disabled))
        {
            return null;
        }

        try
        {
            return _encoder.Value?.Encode(text);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The weights are read from disk for every text, so reading can fail long after they were opened.
            Disable(e);
            return null;
        }
    }

    private SentenceEncoder? Open()
    {
        try
        {
            return SentenceEncoder.Open(_folder);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // Malformed model files cause many exception types, and Lazy would rethrow any of them on every search.
            Disable(e);
            return null;
        }
    }

    private void Disable(Exception cause)
    {
        if (!Interlocked.Exchange(ref _disabled, true))
        {
            LogUnavailable(_folder, cause.Message);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot use the sentence encoder in {Folder} (Memory:ModelFolder): "
            + "{Reason} Memory search uses word search only. "
            + "Reinstall Jarvis (in a checkout, run 'npm ci --prefix models') and restart it."
    )]
    private partial void LogUnavailable(string folder, string reason);
}
