using System.Net.ServerSentEvents;
using System.Text;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Throws the errors that arrive as events after HTTP 200, which the SDKs ignore or report without their cause. The data of other
/// events is passed through <c>transform</c>.
/// </summary>
internal sealed class EventStreamHandler(ProviderHttpHandler connection, Func<string, string>? transform)
    : DelegatingHandler(connection)
{
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var response = await base.SendAsync(request, cancellationToken);
        var stream = await response.Content.ReadAsStreamAsync(cancellationToken);
        response.Content = new StreamContent(new EventStream(stream, Read));
        return response;

        string Read(string data) =>
            connection.Errors.FromEvent(request, data) is { } error ? throw error : transform?.Invoke(data) ?? data;
    }

    private sealed class EventStream(Stream inner, Func<string, string> read) : AsyncReadOnlyStream(inner)
    {
        private IAsyncEnumerator<SseItem<string>>? _events;
        private ReadOnlyMemory<byte> _pending;

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            // The SDKs pass the same token to every read.
            _events ??= SseParser.Create(Inner).EnumerateAsync(cancellationToken).GetAsyncEnumerator(cancellationToken);
            if (_pending.IsEmpty && await _events.MoveNextAsync())
            {
                var type = _events.Current.EventType;
                var typeLine = type is SseParser.EventTypeDefault ? "" : $"event: {type}\n";
                var data = read(_events.Current.Data).Replace('\n', ' ');
                _pending = Encoding.UTF8.GetBytes($"{typeLine}data: {data}\n\n");
            }

            var count = Math.Min(buffer.Length, _pending.Length);
            _pending[..count].CopyTo(buffer);
            _pending = _pending[count..];
            return count;
        }
    }
}
