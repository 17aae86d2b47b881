namespace Jarvis.Testing;

/// <summary>Values for <c>[Trait(TestLevel.Name, …)]</c>. A test without the trait runs at the default level.</summary>
internal static class TestLevel
{
    public const string Name = "Level";

    /// <summary>Runs with <c>--full</c> and <c>--long</c>: slow variants, and tests against real third-party programs.</summary>
    public const string Full = "Full";

    /// <summary>Runs only with <c>--long</c>: chaos tests and kill loops.</summary>
    public const string Long = "Long";
}
