namespace Jarvis.Architecture;

internal static class Expect
{
    /// <summary>Fails if there are offenders, and lists each on its own line.</summary>
    public static void None(IEnumerable<string?> offenders)
    {
        var list = offenders.Distinct().ToList();
        if (list.Count > 0)
        {
            Assert.Fail(string.Join('\n', list));
        }
    }
}
