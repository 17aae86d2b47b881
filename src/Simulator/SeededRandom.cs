namespace Jarvis.Simulator;

/// <summary>
/// A sequential random generator that adds jitter to actions. Results depend on call order, so each cluster has its own
/// instance.
/// </summary>
internal sealed class SeededRandom(ulong seed)
{
    private ulong state = seed;

    public double Next() => (Noise.Hash(state++) >> 11) * (1.0 / (1UL << 53));

    public double Between(double min, double max) => min + ((max - min) * Next());

    public int Between(int min, int max) => min + (int)((max - min) * Next());

    public TimeSpan NextDuration(double min, double max) =>
        TimeSpan.FromMilliseconds(Math.Round(Between(min, max) * 1000));

    public string NextHex(int digits)
    {
        var text = "";
        while (text.Length < digits)
        {
            text += Noise.Hash(state++).ToString("x16", null);
        }

        return text[..digits];
    }
}
