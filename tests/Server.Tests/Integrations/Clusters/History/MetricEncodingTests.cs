using CsCheck;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class MetricEncodingTests
{
    [Fact]
    public void Sizes_round_trip_within_a_twentieth_of_a_percent() =>
        Gen.Double[0.5, 1e18]
            .Sample(value =>
            {
                var decoded = MetricEncoding.Decode(MetricEncoding.Encode(value, Metric.Memory), Metric.Memory)!.Value;
                return Math.Abs(decoded - value) <= Math.Max(value * 0.0005, 0.5);
            });

    [Fact]
    public void CPU_usage_round_trips_within_a_twentieth_of_a_percent() =>
        Gen.Double[0.00001, 512]
            .Sample(value =>
                Math.Abs(MetricEncoding.Decode(MetricEncoding.Encode(value, Metric.Cpu), Metric.Cpu)!.Value - value)
                <= Math.Max(value * 0.0005, 0.000001)
            );

    [Fact]
    public void Encoding_preserves_order() =>
        Gen.Double[0, 1e15]
            .Array[2]
            .Sample(pair =>
            {
                Array.Sort(pair);
                return MetricEncoding.Encode(pair[0], Metric.NetIn) <= MetricEncoding.Encode(pair[1], Metric.NetIn);
            });

    [Theory]
    [InlineData(null)]
    [InlineData(double.NaN)]
    [InlineData(double.PositiveInfinity)]
    [InlineData(-1.0)]
    public void Invalid_values_are_unknown(double? value) =>
        Assert.Null(MetricEncoding.Decode(MetricEncoding.Encode(value, Metric.Cpu), Metric.Cpu));

    [Theory]
    [InlineData(Metric.Cpu)]
    [InlineData(Metric.DiskWrite)]
    public void Zero_is_zero_and_not_unknown(Metric metric) =>
        Assert.Equal(0, MetricEncoding.Decode(MetricEncoding.Encode(0, metric), metric));

    [Fact]
    public void The_largest_numbers_stay_large() =>
        Assert.True(MetricEncoding.Decode(MetricEncoding.Encode(double.MaxValue, Metric.NetIn), Metric.NetIn) > 1e18);

    [Fact]
    public void Compressed_series_round_trip() =>
        Gen.Select(Gen.UShort.Array[TargetGroup.SeriesCount * 6], Gen.Int[0, 5])
            .Sample(
                (values, quality) =>
                {
                    var decoded = new ushort[values.Length];
                    return ChunkCodec.TryDecode(ChunkCodec.Encode(values, 6, quality), decoded, 6)
                        && decoded.AsSpan().SequenceEqual(values);
                },
                iter: 200
            );

    [Fact]
    public void Invalid_chunks_are_rejected_without_an_exception() =>
        Gen
            .Byte.Array[0, 300]
            .Sample(bytes =>
            {
                var values = new ushort[TargetGroup.SeriesCount * 6];
                return !ChunkCodec.TryDecode(bytes, values, 6);
            });

    [Fact]
    public void Constant_series_compress_to_almost_nothing()
    {
        var values = new ushort[TargetGroup.SeriesCount * 60];
        for (var i = 0; i < values.Length; i++)
        {
            values[i] = (ushort)(1000 + i / 60);
        }

        Assert.InRange(ChunkCodec.Encode(values, 60, 5).Length, 1, 400);
    }
}
