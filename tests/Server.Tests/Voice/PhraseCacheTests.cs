using Jarvis.Server.Voice;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Voice;

public sealed class PhraseCacheTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly FakeTimeProvider _time = new(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));
    private int _said;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task What_was_said_is_not_said_again_for_a_week_even_after_a_restart()
    {
        await using (var cache = new PhraseCache(new(_folder.Path), _time))
        {
            var first = await cache.SayAsync(new Counting(this, "a"), "Hello.", 1, Stop).WholeAsync();
            Assert.Equal(
                first.Samples,
                (await cache.SayAsync(new Counting(this, "a"), "Hello.", 1, Stop).WholeAsync()).Samples
            );
            Assert.Equal(1, _said);

            // Another voice, speed or text is another sound.
            await cache.SayAsync(new Counting(this, "b"), "Hello.", 1, Stop).WholeAsync();
            await cache.SayAsync(new Counting(this, "a"), "Hello.", 1.5, Stop).WholeAsync();
            await cache.SayAsync(new Counting(this, "a"), "Hello there.", 1, Stop).WholeAsync();
            Assert.Equal(4, _said);
        }

        await using var again = new PhraseCache(new(_folder.Path), _time);
        Assert.Equal(1, (await again.SayAsync(new Counting(this, "a"), "Hello.", 1, Stop).WholeAsync()).Samples[0]);
        Assert.Equal(4, _said);
        _time.Advance(TimeSpan.FromDays(8));
        await using var later = new PhraseCache(new(_folder.Path), _time);
        Assert.Equal(5, (await later.SayAsync(new Counting(this, "a"), "Hello.", 1, Stop).WholeAsync()).Samples[0]);
        await later.DisposeAsync();
        Assert.Single(Files);
    }

    [Fact]
    public async Task Only_so_many_are_kept_the_newest_and_one_that_cannot_be_read_is_made_anew()
    {
        await using (var cache = new PhraseCache(new(_folder.Path), _time))
        {
            for (var i = 0; i < 510; i++)
            {
                _time.Advance(TimeSpan.FromSeconds(1));
                await cache.SayAsync(new Counting(this, "a"), $"Number {i}.", 1, Stop).WholeAsync();
            }
        }

        Assert.Equal(500, Files.Length);
        // Each is as old as what it says, however late it was written.
        Assert.Distinct(Files.Select(File.GetLastWriteTimeUtc));
        await using var again = new PhraseCache(new(_folder.Path), _time);
        await again.SayAsync(new Counting(this, "a"), "Number 509.", 1, Stop).WholeAsync();
        Assert.Equal(510, _said);
        await again.SayAsync(new Counting(this, "a"), "Number 0.", 1, Stop).WholeAsync();
        Assert.Equal(511, _said);
        await again.DisposeAsync();
        foreach (var file in Files)
        {
            await File.WriteAllTextAsync(file, "no sound", Stop);
        }

        await using var broken = new PhraseCache(new(_folder.Path), _time);
        await broken.SayAsync(new Counting(this, "a"), "Number 400.", 1, Stop).WholeAsync();
        Assert.Equal(512, _said);
    }

    public void Dispose() => _folder.Dispose();

    private string[] Files => Directory.GetFiles(_folder.File("phrases"));

    /// <summary>Says how many sentences were made before.</summary>
    private sealed class Counting(PhraseCacheTests of, string name) : ITextToSpeech
    {
        public string Name => name;

        public IAsyncEnumerable<Sound> SayAsync(string text, double speed, CancellationToken cancellationToken) =>
            new[] { new Sound([(short)++of._said], Sound.Speech), new Sound([0], Sound.Speech) }.ToAsyncEnumerable();
    }
}
