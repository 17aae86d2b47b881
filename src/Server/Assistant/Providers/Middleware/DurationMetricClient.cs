using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Globalization;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Providers.Middleware;

/// <summary>Records the duration of a model call, with the HTTP status of a failure as <c>error.type</c>.</summary>
internal sealed class DurationMetricClient(
    IChatClient inner,
    Histogram<double> duration,
    string vendor,
    string model,
    TimeProvider time
) : StreamingClient(inner)
{
    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var started = time.GetTimestamp();
        string? errorType = "abandoned";
        try
        {
            await using var updates = base.GetStreamingResponseAsync(messages, options, cancellationToken)
                .GetAsyncEnumerator(cancellationToken);
            while (true)
            {
                try
                {
                    if (!await updates.MoveNextAsync())
                    {
                        break;
                    }
                }
                catch (Exception e)
                {
                    errorType = GetErrorType(e);
                    throw;
                }

                yield return updates.Current;
            }

            errorType = null;
        }
        finally
        {
            Record(time.GetElapsedTime(started), errorType);
        }
    }

    private static string GetErrorType(Exception exception) =>
        exception switch
        {
            ProviderException { Status: { } status } => status.ToString(CultureInfo.InvariantCulture),
            ProviderException failure => failure.Kind.ToString(),
            _ => exception.GetType().Name,
        };

    private void Record(TimeSpan elapsed, string? errorType)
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

        duration.Record(elapsed.TotalSeconds, tags);
    }
}
