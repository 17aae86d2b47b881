using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Runs model calls through the OpenTelemetry and logging middleware of Microsoft.Extensions.AI, without message text. That
/// middleware owns a meter per instance and our clients are created per question, so one pipeline per vendor is shared.
/// </summary>
internal sealed class ModelTelemetry(ILoggerFactory logs, IMeterFactory meters) : IDisposable
{
    public const string Source = "Jarvis.Agent";
    private const string Target = "target_client";
    private readonly Dictionary<string, IChatClient> _pipelines = [];
    private readonly Lock _lock = new();

    /// <summary>Replaces the middleware's histogram of this name, which <c>MetricViews</c> drops.</summary>
    private readonly Histogram<double> _duration = meters
        .Create(Source)
        .CreateHistogram<double>("gen_ai.client.operation.duration", "s", "Duration of a model call.");

    public IChatClient Instrument(IChatClient client, string vendor, string model)
    {
        lock (_lock)
        {
            if (!_pipelines.TryGetValue(vendor, out var pipeline))
            {
                var logger = new DebugOnlyLogger(logs.CreateLogger<LoggingChatClient>());
                var logged = new LoggingChatClient(new PipelineExit(vendor), logger);
                pipeline = new OpenTelemetryChatClient(logged, sourceName: Source) { EnableSensitiveData = false };
                _pipelines[vendor] = pipeline;
            }

            return new PipelineEntry(client, pipeline, model);
        }
    }

    public void RecordDuration(string vendor, string model, TimeSpan elapsed, string? errorType)
    {
        var tags = new TagList
        {
            { "gen_ai.operation.name", "chat" },
            { "gen_ai.provider.name", vendor },
            { "gen_ai.request.model", model },
        };
        if (errorType is not null)
        {
            tags.Add("error.type", errorType);
        }

        _duration.Record(elapsed.TotalSeconds, tags);
    }

    public void Dispose()
    {
        lock (_lock)
        {
            foreach (var pipeline in _pipelines.Values)
            {
                pipeline.Dispose();
            }
        }
    }

    private static async IAsyncEnumerable<ChatResponseUpdate> MapErrorsAsync<TException>(
        IAsyncEnumerable<ChatResponseUpdate> source,
        Func<TException, Exception> map,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
        where TException : Exception
    {
        await using var updates = source.GetAsyncEnumerator(cancellationToken);
        while (true)
        {
            try
            {
                if (!await updates.MoveNextAsync())
                {
                    yield break;
                }
            }
            catch (TException e)
            {
                throw map(e);
            }

            yield return updates.Current;
        }
    }

    /// <summary>Enters the shared pipeline with the real client as an option.</summary>
    private sealed class PipelineEntry(IChatClient inner, IChatClient pipeline, string model) : StreamingClient(inner)
    {
        public override IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
            IEnumerable<ChatMessage> messages,
            ChatOptions? options = null,
            CancellationToken cancellationToken = default
        )
        {
            options = options?.Clone() ?? new();
            options.ModelId = model;
            (options.AdditionalProperties ??= [])[Target] = InnerClient;
            var updates = pipeline.GetStreamingResponseAsync(messages, options, cancellationToken);
            return MapErrorsAsync<ModelCallException>(updates, e => e.Original, cancellationToken);
        }
    }

    private sealed class PipelineExit(string vendor) : IChatClient
    {
        public Task<ChatResponse> GetResponseAsync(
            IEnumerable<ChatMessage> messages,
            ChatOptions? options = null,
            CancellationToken cancellationToken = default
        ) => GetStreamingResponseAsync(messages, options, cancellationToken).ToChatResponseAsync(cancellationToken);

        public IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
            IEnumerable<ChatMessage> messages,
            ChatOptions? options = null,
            CancellationToken cancellationToken = default
        )
        {
            var client = (IChatClient)options!.AdditionalProperties![Target]!;
            var updates = client.GetStreamingResponseAsync(messages, options, cancellationToken);
            return MapErrorsAsync<ProviderException>(updates, e => new ModelCallException(e), cancellationToken);
        }

        public object? GetService(Type serviceType, object? serviceKey = null) =>
            serviceType == typeof(ChatClientMetadata) ? new ChatClientMetadata(vendor) : null;

        public void Dispose() { }
    }

    /// <summary>The middleware logs whole messages at Trace, and a stack trace at Error for each failure that a fallback handles.</summary>
    private sealed class DebugOnlyLogger(ILogger inner) : ILogger
    {
        public bool IsEnabled(LogLevel logLevel) => logLevel > LogLevel.Trace && inner.IsEnabled(LogLevel.Debug);

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => inner.BeginScope(state);

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            if (IsEnabled(logLevel))
            {
                inner.Log(LogLevel.Debug, eventId, state, exception, formatter);
            }
        }
    }
}

/// <summary>A provider failure as logs and traces see it: without the provider's own text, which can quote the request.</summary>
internal sealed class ModelCallException(ProviderException original)
    : Exception(original.Status is { } status ? $"{original.Kind} (HTTP {status})" : $"{original.Kind}")
{
    public ProviderException Original { get; } = original;
}
