using Jarvis.Server.Voice;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Server.Voice;

public sealed class PhraseCacheTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly FakeTimeProvider _time = new(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));
    private int _synthesisCount;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_sentence_is_cached_for_a_week_even_across_restarts()
    {
        await using (var cache = new PhraseCache(new(_folder.Path), _time))
        {
            var first = await cache
                .GetOrSynthesizeAsync(new CountingEngine(this, "a"), "Hello.", 1, Stop)
                .ConcatAsync();
            Assert.Equal(
                first.Samples,
                (
                    await cache.GetOrSynthesizeAsync(new CountingEngine(this, "a"), "Hello.", 1, Stop).ConcatAsync()
                ).Samples
            );
            Assert.Equal(1, _synthesisCount);

            // A different voice, speed or text is a cache miss.
            await cache.GetOrSynthesizeAsync(new CountingEngine(this, "b"), "Hello.", 1, Stop).ConcatAsync();
            await cache.GetOrSynthesizeAsync(new CountingEngine(this, "a"), "Hello.", 1.5, Stop).ConcatAsync();
            await cache.GetOrSynthesizeAsync(new CountingEngine(this, "a"), "Hello there.", 1, Stop).ConcatAsync();
            Assert.Equal(4, _synthesisCount);
        }

        await using var restarted = new PhraseCache(new(_folder.Path), _time);
        Assert.Equal(
            1,
            (
                await restarted.GetOrSynthesizeAsync(new CountingEngine(this, "a"), "Hello.", 1, Stop).ConcatAsync()
            ).Samples[0]
        );
        Assert.Equal(4, _synthesisCount);
        _time.Advance(TimeSpan.FromDays(8));
        await using var later = new PhraseCache(new(_folder.Path), _time);
        Assert.Equal(
            5,
            (await later.GetOrSynthesizeAsync(new CountingEngine(this, "a"), "Hello.", 1, Stop).ConcatAsync()).Samples[
                0
            ]
        );
        await later.DisposeAsync();
        Assert.Single(Files);
    }

    [Fact]
    public async Task Only_the_newest_files_are_kept_and_a_corrupt_one_is_synthesized_again()
    {
        await using (var cache = new PhraseCache(new(_folder.Path), _time))
        {
            for (var i = 0; i < 510; i++)
            {
                _time.Advance(TimeSpan.FromSeconds(1));
                await cache.GetOrSynthesizeAsync(new CountingEngine(this, "a"), $"Number {i}.", 1, Stop).ConcatAsync();
            }
        }

        Assert.Equal(500, Files.Length);
        // Each file has the time of its synthesis, however late it was written.
        Assert.Distinct(Files.Select(File.GetLastWriteTimeUtc));
        await using var restarted = new PhraseCache(new(_folder.Path), _time);
        await restarted.GetOrSynthesizeAsync(new CountingEngine(this, "a"), "Number 509.", 1, Stop).ConcatAsync();
        Assert.Equal(510, _synthesisCount);
        await restarted.GetOrSynthesizeAsync(new CountingEngine(this, "a"), "Number 0.", 1, Stop).ConcatAsync();
        Assert.Equal(511, _synthesisCount);
        await restarted.DisposeAsync();
        foreach (var file in Files)
        {
            await File.WriteAllTextAsync(file, "not a WAV", Stop);
        }

        await using var broken = new PhraseCache(new(_folder.Path), _time);
        await broken.GetOrSynthesizeAsync(new CountingEngine(this, "a"), "Number 400.", 1, Stop).ConcatAsync();
        Assert.Equal(512, _synthesisCount);
    }

    public void Dispose() => _folder.Dispose();

    private string[] Files => Directory.GetFiles(_folder.File("phrases"));

    /// <summary>Returns the number of syntheses so far as its audio.</summary>
    private sealed class CountingEngine(PhraseCacheTests owner, string name) : ITextToSpeech
    {
        public string Name => name;

        public IAsyncEnumerable<PcmAudio> SynthesizeAsync(
            string text,
            double speed,
            CancellationToken cancellationToken
        ) =>
            new[]
            {
                new PcmAudio([(short)++owner._synthesisCount], PcmAudio.OutputRate),
                new PcmAudio([0], PcmAudio.OutputRate),
            }.ToAsyncEnumerable();
    }
}
