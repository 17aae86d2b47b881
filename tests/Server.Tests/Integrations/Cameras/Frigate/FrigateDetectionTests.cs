using System.Text;
using System.Text.Json;
using CsCheck;
using Jarvis.Integrations.Cameras;

namespace Jarvis.Server.Tests.Integrations.Cameras;

/// <summary>
/// One person detection in the HTTP and MQTT formats of each Frigate version, according to Frigate's source and
/// documentation.
/// </summary>
public sealed class FrigateDetectionTests
{
    private const string Rest13 = """
        {"id":"1607123955.475377-mxklsc","camera":"front_door","label":"person","zones":["porch"],"start_time":1607123955.475377,"end_time":null,"has_clip":true,"has_snapshot":true,
         "plus_id":null,"retain_indefinitely":false,"sub_label":SUB,"top_score":null,"false_positive":null,"box":null,"data":{"box":[0.1,0.2,0.3,0.4],"score":0.8,"top_score":0.91,"attributes":[],"type":"object","sub_label_score":0.79}}
        """;

    private const string Rest16 = """
        {"id":"1607123955.475377-mxklsc","camera":"front_door","label":"person","zones":["porch"],"start_time":1607123955.475377,"end_time":null,"has_clip":true,"has_snapshot":true,"thumbnail":null,
         "plus_id":null,"retain_indefinitely":false,"sub_label":SUB,"false_positive":null,"model_hash":"x","detector_type":"openvino","model_type":"yolonas","data":{"score":0.8,"top_score":0.91,"type":"object","recognized_license_plate":null}}
        """;

    private const string Mqtt = """
        {"id":"1607123955.475377-mxklsc","camera":"front_door","frame_time":1607123962.082975,"snapshot":{"frame_time":1607123965.975463,"score":0.77546},"label":"person","sub_label":SUB,"top_score":0.91,
         "false_positive":false,"start_time":1607123955.475377,"end_time":null,"score":0.87,"box":[432,496,544,854],"current_zones":[],"entered_zones":["porch"],"thumbnail":null,"has_snapshot":true,"has_clip":true,"stationary":false,"attributes":{"face":0.86}}
        """;

    [Theory]
    [InlineData("null", null)]
    [InlineData("\"Anna\"", "Anna")]
    [InlineData("[\"Anna\", 0.79]", "Anna")]
    [InlineData("[\"Anna\", null]", "Anna")]
    [InlineData("[null, null]", null)]
    [InlineData("[]", null)]
    [InlineData("\"\"", null)]
    [InlineData("\"unknown\"", null)]
    [InlineData("{\"name\":\"Anna\"}", null)]
    [InlineData("\"An\\u202Ena\\n\"", "Anna")]
    public void A_sub_label_is_parsed_in_every_format(string label, string? name) =>
        Assert.All([Rest13, Rest16, Mqtt], row =>
        {
            var detection = FrigateDetection.Parse(
                JsonElement.Parse(row.Replace("SUB", label, StringComparison.Ordinal))
            );
            Assert.Equal(
                ("1607123955.475377-mxklsc", "front_door", true, name, 0.91, "porch", true),
                (
                    detection!.Id,
                    detection.Camera,
                    detection.IsPerson,
                    detection.Name,
                    detection.Score,
                    Assert.Single(detection.Zones),
                    detection is { HasClip: true, HasSnapshot: true, End: null, IsFalsePositive: false }
                )
            );
        });

    [Theory]
    [InlineData("""{"id":"../../etc","camera":"front_door","label":"person","start_time":1}""")]
    [InlineData("""{"id":"1.2-a","camera":"front door?x=","label":"person","start_time":1}""")]
    [InlineData("""{"id":"1.2-a","camera":"front_door","label":"person","start_time":"yesterday"}""")]
    [InlineData("""{"id":"1.2-a","camera":"front_door","label":"person","start_time":1e300}""")]
    [InlineData("""{"id":7,"camera":["front_door"],"label":null}""")]
    [InlineData("[]")]
    public void Invalid_detections_are_ignored(string row) =>
        Assert.Null(FrigateDetection.Parse(JsonElement.Parse(row)));

    [Fact]
    public void Arbitrary_JSON_never_throws()
    {
        string[] names =
        [
            "id",
            "camera",
            "label",
            "sub_label",
            "start_time",
            "end_time",
            "data",
            "zones",
            "entered_zones",
            "top_score",
            "has_clip",
        ];
        string[] values =
        [
            "null",
            "true",
            "-1",
            "1e308",
            "\"\"",
            "\"1.5-abc\"",
            "\"front_door\"",
            "\"\\ud800\"",
            "[]",
            "[[]]",
            "{}",
            "[\"x\", 1]",
            "{\"top_score\":[]}",
        ];
        Gen.Select(Gen.Int[0, names.Length - 1], Gen.Int[0, values.Length - 1])
            .Array[0, 12]
            .Sample(fields =>
            {
                var text =
                    $"{{{string.Join(',', fields.DistinctBy(f => f.Item1).Select(f => $"\"{names[f.Item1]}\":{values[f.Item2]}"))}}}";
                FrigateDetection.Parse(JsonElement.Parse(Encoding.UTF8.GetBytes(text)));
            });
    }
}
