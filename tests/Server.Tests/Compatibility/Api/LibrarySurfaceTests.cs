namespace Jarvis.Server.Tests.Compatibility.Api;

public sealed class LibrarySurfaceTests
{
    private enum Level
    {
        Low,
        High,
    }

    private enum RenumberedLevel
    {
        Low,
        Medium,
        High,
    }

    private interface IClient
    {
        void Start(int id, bool force = false);
    }

    private interface IClientWithNewMethod
    {
        void Start(int id, bool force = false);

        void Pause();
    }

    private interface IClientWithDefaultMethod
    {
        void Start(int id, bool force = false);

        void Restart() => Start(0);
    }

    private interface IClientWithRenamedParameter
    {
        void Start(int vmid, bool force = false);
    }

    private interface IClientWithRequiredParameter
    {
        void Start(int id, bool force);
    }

    [Theory]
    [InlineData(typeof(Level), typeof(RenumberedLevel), "T > High: 'is' changed from 1 to 2")]
    [InlineData(typeof(IClient), typeof(IClientWithNewMethod), "T > Pause(): new and required")]
    [InlineData(typeof(IClient), typeof(IClientWithRenamedParameter), "T > Start(Int32 id, Boolean force): removed")]
    [InlineData(typeof(IClient), typeof(IClientWithRequiredParameter), "T > Start(Int32 id, Boolean force): 'has'")]
    [InlineData(typeof(Options), typeof(OptionsWithRequiredMember), "T > Host: new and required")]
    [InlineData(
        typeof(Options),
        typeof(OptionsWithInitOnlyMember),
        "T > Port: 'has' changed from get|init|set to get|init"
    )]
    [InlineData(typeof(Options), typeof(OptionsWithOtherType), "T > Port: 'is' changed from Int32 to Int64")]
    [InlineData(typeof(Options), typeof(OptionsWithConstructor), "T > .ctor(): removed")]
    public void A_change_that_breaks_callers_is_reported(Type before, Type after, string expected) =>
        Assert.Contains(Compare(before, after), message => message.StartsWith(expected, StringComparison.Ordinal));

    [Theory]
    [InlineData(typeof(IClient), typeof(IClientWithDefaultMethod))]
    [InlineData(typeof(Options), typeof(OptionsWithOptionalMember))]
    public void An_addition_is_compatible(Type before, Type after) => Assert.Empty(Compare(before, after));

    // Both types get the same name, as two versions of one type have.
    private static IReadOnlyList<string> Compare(Type before, Type after) =>
        SurfaceComparer.FindBreaks(Describe(before), Describe(after));

    private static List<SurfaceEntry> Describe(Type type)
    {
        var entries = LibrarySurface.Collect([type]).ToList();
        return [.. entries.Select(entry => entry with { Path = "T" + entry.Path[entries[0].Path.Length..] })];
    }

    private sealed class Options
    {
        public int Port { get; set; }
    }

    private sealed class OptionsWithOptionalMember
    {
        public int Port { get; set; }

        public string? Host { get; init; }
    }

    private sealed class OptionsWithRequiredMember
    {
        public int Port { get; set; }

        public required string Host { get; init; }
    }

    private sealed class OptionsWithInitOnlyMember
    {
        public int Port { get; init; }
    }

    private sealed class OptionsWithOtherType
    {
        public long Port { get; set; }
    }

    private sealed class OptionsWithConstructor(int port)
    {
        public int Port { get; set; } = port;
    }
}
