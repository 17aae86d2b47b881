namespace Jarvis.Platform.Core;

/// <summary>Reads a whole response within a timeout and a size limit.</summary>
internal sealed class ResponseLimitHandler(OutboundTransport transport, TimeSpan duration, int maxBytes)
    : DelegatingHandler
{
    /// <exception cref="TaskCanceledException">The timeout elapsed, which is also how HttpClient reports it.</exception>
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        using var timeout = transport.StartTimeout(duration, cancellationToken);
        HttpResponseMessage? response = null;
        try
        {
            response = await base.SendAsync(request, timeout.Token);
            await response.Content.LoadIntoBufferAsync(maxBytes, timeout.Token);
            return response;
        }
        catch (Exception e)
        {
            response?.Dispose();
            if (timeout.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
            {
                var message = $"The server did not respond within {Durations.FormatSeconds(duration)}.";
                throw new TaskCanceledException(message, new TimeoutException(message, e));
            }

            throw;
        }
    }
}
