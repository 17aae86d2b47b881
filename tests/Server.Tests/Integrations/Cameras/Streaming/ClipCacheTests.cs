using Jarvis.Integrations.Cameras;

namespace Jarvis.Server.Tests.Integrations.Cameras;

public sealed class ClipCacheTests
{
    [Fact]
    public async Task A_clip_that_is_downloaded_repeatedly_does_not_evict_other_clips()
    {
        using var cache = new ClipCache();

        foreach (var id in (string[])["first", "second", "second", "second", "second"])
        {
            using var clip = new MemoryStream([1, 2, 3]);
            await using var buffered = await cache.BufferAsync(
                id,
                clip,
                Stream.Null,
                TestContext.Current.CancellationToken
            );
            Assert.Equal(3, buffered?.Length);
        }

        await using var first = cache.Open("first");
        Assert.NotNull(first);
    }
}
