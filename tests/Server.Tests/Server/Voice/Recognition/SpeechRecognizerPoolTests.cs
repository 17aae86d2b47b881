using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Voice;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Server.Voice;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class SpeechRecognizerPoolTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly SpeechRecognizerPool _pool;
    private string _guestName = "grafana";

    public SpeechRecognizerPoolTests() => _pool = new(GetClusters, () => Lab.HomeNames, _time);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Consecutive_utterances_use_the_same_recognizer()
    {
        Assert.Same(await RentAndReturnAsync("grafana"), await RentAndReturnAsync("grafana"));
    }

    [Fact]
    public async Task Users_with_different_vocabularies_keep_their_recognizers()
    {
        var first = await RentAndReturnAsync("grafana");
        var second = await RentAndReturnAsync("router");

        Assert.NotSame(first, second);
        Assert.Same(first, await RentAndReturnAsync("grafana"));
        Assert.Same(second, await RentAndReturnAsync("router"));
    }

    [Fact]
    public async Task A_full_pool_replaces_the_least_recently_used_recognizer()
    {
        var oldest = await RentAndReturnAsync("grafana");
        var kept = await RentAndReturnAsync("router");
        foreach (var name in (string[])["mail", "wiki", "printer"])
        {
            await RentAndReturnAsync(name);
        }

        Assert.Throws<ObjectDisposedException>(() => oldest.StartUtterance());
        Assert.Same(kept, await RentAndReturnAsync("router"));
    }

    [Fact]
    public async Task A_recognizer_with_an_outdated_vocabulary_is_unloaded_after_the_idle_timeout()
    {
        var outdated = await RentAndReturnAsync("grafana");
        var current = await RentAndReturnAsync("router");

        _time.Advance(SpeechRecognizerPool.IdleTimeout);

        Assert.Same(current, await RentAndReturnAsync("router"));
        Assert.Throws<ObjectDisposedException>(() => outdated.StartUtterance());
        Assert.Same(current, await RentAndReturnAsync("router"));
    }

    [Fact]
    public async Task A_caller_waits_while_every_recognizer_is_in_use()
    {
        List<EmbeddedSpeechRecognizer> rented = [];
        for (var i = 0; i < SpeechRecognizerPool.PoolSize; i++)
        {
            rented.Add(await _pool.RentAsync(Cancellation));
        }

        var waiting = _pool.RentAsync(Cancellation);
        Assert.False(waiting.IsCompleted);
        _pool.Return(rented[0]);

        Assert.Same(rented[0], await waiting);
        Assert.Equal(SpeechRecognizerPool.PoolSize, rented.Distinct().Count());
        rented.ForEach(_pool.Return);
    }

    public void Dispose() => _pool.Dispose();

    private IEnumerable<ClusterView> GetClusters() =>
        [Lab.Clusters[0] with { Guests = [Lab.Clusters[0].Guests[0] with { Name = _guestName }] }];

    private async Task<EmbeddedSpeechRecognizer> RentAndReturnAsync(string guestName)
    {
        _guestName = guestName;
        var recognizer = await _pool.RentAsync(Cancellation);
        _pool.Return(recognizer);
        return recognizer;
    }
}
