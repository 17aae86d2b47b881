namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Encodes a metric value in 16 bits: 0 is unknown, 1 is zero, and other codes have a 6-bit exponent and a 10-bit
/// mantissa, accurate to 0.05 %.
/// </summary>
internal static class MetricEncoding
{
    public const ushort Unknown = 0;
    private const ushort Zero = 1;
    private const int MantissaBits = 10;
    private const int DroppedBits = 52 - MantissaBits;
    private const long ExponentBias = 1023L << MantissaBits;

    // CPU is a fraction, so it is scaled up to keep precision below 1.
    private const double CpuScale = 1 << 20;

    public static ushort Encode(double? value, Metric metric)
    {
        if (value is not >= 0 || !double.IsFinite(value.Value))
        {
            return Unknown;
        }

        var scaled = metric == Metric.Cpu ? value.Value * CpuScale : value.Value;
        if (scaled < 0.5)
        {
            return Zero;
        }

        var bits = (BitConverter.DoubleToInt64Bits(Math.Max(1, scaled)) + (1L << (DroppedBits - 1))) >> DroppedBits;
        return (ushort)Math.Min(bits - ExponentBias + 2, ushort.MaxValue);
    }

    public static double? Decode(ushort code, Metric metric)
    {
        if (code == Unknown)
        {
            return null;
        }

        if (code == Zero)
        {
            return 0;
        }

        var scaled = BitConverter.Int64BitsToDouble((code - 2 + ExponentBias) << DroppedBits);
        return metric == Metric.Cpu ? scaled / CpuScale : scaled;
    }
}
