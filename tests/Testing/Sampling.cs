namespace Jarvis.Testing;

/// <summary>Thins out the inputs of a slow test. <c>./test.sh --long</c> uses all of them.</summary>
internal static class Sampling
{
    /// <summary>Returns the distance between two tested inputs.</summary>
    public static int GetStep(int step) => Environment.GetEnvironmentVariable("JARVIS_LONG") == "1" ? 1 : step;

    public static IEnumerable<T> TakeSample<T>(this IEnumerable<T> inputs, int step, int offset = 0) =>
        inputs.Where((_, index) => (index + offset) % GetStep(step) == 0);
}
