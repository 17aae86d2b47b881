namespace Jarvis.Testing;

internal static class TestTimeout
{
    /// <summary>Ends a wait that would never finish. Long enough that a slow or busy machine does not reach it.</summary>
    public static TimeSpan Hang { get; } = TimeSpan.FromMinutes(2);
}
