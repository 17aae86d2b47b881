using System.IO.Pipelines;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class ResponseLimitTests
{
    private const string Address = "http://127.0.0.1/";
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(15);
    private readonly FakeTimeProvider _clock = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_body_that_never_ends_times_out_on_the_transport_clock()
    {
        using var http = CreateClient(new StreamContent(new Pipe().Reader.AsStream()));
        var request = http.GetAsync(Address, Cancellation);

        _clock.Advance(Limit);

        var error = await Assert.ThrowsAsync<TaskCanceledException>(() => request);
        Assert.Equal("The server did not respond within 15 s.", error.Message);
    }

    [Fact]
    public async Task A_body_at_the_size_limit_is_read_and_a_larger_one_is_refused()
    {
        using var atLimit = CreateClient(new StringContent("1234"));
        using var tooLarge = CreateClient(new StringContent("12345"));

        Assert.Equal("1234", await atLimit.GetStringAsync(Address, Cancellation));
        var error = await Assert.ThrowsAsync<HttpRequestException>(() => tooLarge.GetAsync(Address, Cancellation));
        Assert.Equal(HttpRequestError.ConfigurationLimitExceeded, error.HttpRequestError);
    }

    private HttpClient CreateClient(HttpContent body) =>
        new(
            new ResponseLimitHandler(new() { TimeoutClock = _clock }, Limit, maxBytes: 4)
            {
                InnerHandler = new FixedResponse(body),
            }
        );

    private sealed class FixedResponse(HttpContent body) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        ) => Task.FromResult(new HttpResponseMessage { Content = body });
    }
}
