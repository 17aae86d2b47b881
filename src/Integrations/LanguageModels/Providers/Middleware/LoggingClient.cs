using System.Globalization;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Logs one line per request with the provider, duration and token counts. Never logs message content.
/// <c>recordDuration</c> receives the duration and the <c>error.type</c> of every request, however it ends.
/// </summary>
internal sealed partial class LoggingClient(
    IChatClient inner,
    string provider,
    string model,
    TimeProvider time,
    ILogger log,
    Action<TimeSpan, string?>? recordDuration = null
) : StreamingClient(inner)
{
    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var startedAt = time.GetTimestamp();
        UsageDetails? usage = null;
        ChatFinishReason? finish = null;
        var calls = 0;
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
                    if (e is ProviderException failure)
                    {
                        var elapsedMs = GetElapsedMilliseconds(startedAt);
                        LogFailed(provider, model, failure.Kind, failure.Status, elapsedMs);
                    }

                    throw;
                }

                if (!IsTextOnly(updates.Current))
                {
                    usage = updates.Current.Contents.OfType<UsageContent>().FirstOrDefault()?.Details ?? usage;
                    finish = updates.Current.FinishReason ?? finish;
                    calls += updates.Current.Contents.OfType<FunctionCallContent>().Count();
                }

                yield return updates.Current;
            }

            errorType = null;
        }
        finally
        {
            recordDuration?.Invoke(time.GetElapsedTime(startedAt), errorType);
        }

        var ms = GetElapsedMilliseconds(startedAt);
        LogAnswered(
            provider,
            model,
            ms,
            usage?.InputTokenCount,
            usage?.CachedInputTokenCount,
            usage?.OutputTokenCount,
            calls,
            finish?.Value
        );
        if (finish == ChatFinishReason.Length)
        {
            LogTruncated(provider, model);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Provider} {Model} reached its output token limit; the answer is incomplete"
    )]
    private partial void LogTruncated(string provider, string model);

    private static string GetErrorType(Exception exception) =>
        exception switch
        {
            ProviderException { Status: { } status } => status.ToString(CultureInfo.InvariantCulture),
            ProviderException failure => failure.Kind.ToString(),
            _ => exception.GetType().Name,
        };

    private long GetElapsedMilliseconds(long startedAt) => (long)time.GetElapsedTime(startedAt).TotalMilliseconds;

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "{Provider} {Model} answered in {Ms} ms: {Input} tokens in ({Cached} cached), {Output} out, {Calls} calls, {Finish}"
    )]
    private partial void LogAnswered(
        string provider,
        string model,
        long ms,
        long? input,
        long? cached,
        long? output,
        int calls,
        string? finish
    );

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Provider} {Model} request failed: {ErrorKind}, status {Status}, after {Ms} ms"
    )]
    private partial void LogFailed(string provider, string model, ProviderErrorKind errorKind, int? status, long ms);
}
