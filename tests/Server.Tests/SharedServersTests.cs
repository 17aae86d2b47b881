namespace Jarvis.Server.Tests;

public sealed class SharedServersTests
{
    [Fact]
    public async Task Each_start_method_has_one_server_until_the_fixture_is_disposed()
    {
        var shared = new SharedServers();

        var first = await shared.GetAsync(StartAsync);
        var again = await shared.GetAsync(StartAsync);
        var other = await shared.GetAsync(() => StartAsync());

        Assert.Same(first, again);
        Assert.NotSame(first, other);
        Assert.Equal((true, true), (first.CanRead, other.CanRead));
        await shared.DisposeAsync();
        Assert.Equal((false, false), (first.CanRead, other.CanRead));
    }

    [Theory]
    [InlineData(8)]
    public async Task A_start_that_captures_the_arguments_of_a_row_is_rejected(int capacity)
    {
        await using var shared = new SharedServers();

        await Assert.ThrowsAsync<ArgumentException>(() =>
            shared.GetAsync(() => Task.FromResult(new MemoryStream(capacity)))
        );
    }

    private static Task<MemoryStream> StartAsync() => Task.FromResult(new MemoryStream());
}
