namespace Jarvis.Simulator;

/// <summary>Stateless pseudo-random values: the same key and index always give the same number.</summary>
internal static class Noise
{
    public static ulong Hash(ulong x)
    {
        x += 0x9E3779B97F4A7C15;
        x = (x ^ (x >> 30)) * 0xBF58476D1CE4E5B9;
        x = (x ^ (x >> 27)) * 0x94D049BB133111EB;
        return x ^ (x >> 31);
    }

    public static ulong Key(int seed, string target)
    {
        var hash = 14695981039346656037UL ^ (uint)seed;
        foreach (var c in target)
        {
            hash = (hash ^ c) * 1099511628211;
        }

        return Hash(hash);
    }

    /// <summary>0 ≤ value &lt; 1.</summary>
    public static double Unit(ulong key, long index) =>
        (Hash(key ^ ((ulong)index * 0xD1342543DE82EF95)) >> 11) * (1.0 / (1UL << 53));

    /// <summary>Smooth noise from −1 to 1 that is continuous in time and changes over about one period.</summary>
    public static double Smooth(ulong key, double seconds, double period)
    {
        var p = seconds / period;
        var cell = (long)Math.Floor(p);
        var f = p - cell;
        f = f * f * (3 - (2 * f));
        var a = Unit(key, cell);
        return ((a + ((Unit(key, cell + 1) - a) * f)) * 2) - 1;
    }
}
