using Jarvis.Integrations.LanguageModels;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.Options;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Provides embeddings as <see cref="TaggedVector"/> values and tracks whether their generator works. A server that has
/// failed is not called again for a short time, so that not every search waits for the timeout.
/// </summary>
internal sealed partial class EmbeddingService(
    IEmbeddingGenerator<string, Embedding<float>> generator,
    IOptions<EmbeddingServerOptions> options,
    TimeProvider time,
    ILogger<EmbeddingService> log
)
{
    public const double DefaultMinScore = 0.4;
    private const int BuiltInBatchSize = 32;

    [Limit("Time before a failed embedding server is tried again")]
    public static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(30);

    private readonly float[] _tag = options.Value.Endpoint is { } endpoint
        ? TaggedVector.CreateTag(endpoint, options.Value.Model)
        : [];

    private Failure? _failure;

    /// <summary>Whether semantic search works, as far as is known without computing an embedding.</summary>
    public bool IsAvailable => generator is BuiltInEmbeddingGenerator builtIn ? builtIn.IsAvailable : !IsServerFailing;

    /// <summary>Whether the last request to the configured server failed.</summary>
    public bool IsServerFailing => Volatile.Read(ref _failure) is not null;

    /// <summary>The maximum number of texts for one call of <see cref="GenerateAsync"/>.</summary>
    public int BatchSize => UsesServer ? options.Value.BatchSize : BuiltInBatchSize;

    /// <summary>The relevance threshold for this model's similarities.</summary>
    public double MinScore => UsesServer ? options.Value.MinScore : DefaultMinScore;

    private bool UsesServer => _tag.Length > 0;

    /// <summary>Returns one vector per text, or null if the generator is unavailable.</summary>
    public async Task<List<float[]>?> GenerateAsync(IReadOnlyList<string> texts, CancellationToken cancellationToken)
    {
        if (Volatile.Read(ref _failure) is { } failure && time.GetElapsedTime(failure.Timestamp) < RetryDelay)
        {
            return null;
        }

        // Servers reject empty input, which must not count as an outage.
        if (UsesServer && texts.Any(string.IsNullOrWhiteSpace))
        {
            return null;
        }

        try
        {
            var embeddings = await generator.GenerateAsync(texts, options: null, cancellationToken);
            if (Interlocked.Exchange(ref _failure, null) is not null)
            {
                LogRecovered();
            }

            return [.. embeddings.Select(AddTag)];
        }
        catch (ProviderException e)
        {
            // The built-in generator logs its own failure and stays disabled.
            if (UsesServer && Interlocked.Exchange(ref _failure, new(time.GetTimestamp())) is null)
            {
                LogFailed(e.Message);
            }

            return null;
        }
    }

    private float[] AddTag(Embedding<float> embedding) => [.. _tag, .. embedding.Vector.Span];

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Memory search uses keywords only until the embedding server (Memory:Embeddings) works again: {Reason}"
    )]
    private partial void LogFailed(string reason);

    [LoggerMessage(Level = LogLevel.Information, Message = "The embedding server works again")]
    private partial void LogRecovered();

    private sealed record Failure(long Timestamp);
}
