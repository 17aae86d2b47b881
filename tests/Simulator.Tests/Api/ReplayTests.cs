using System.Text;
using Jarvis.Simulator.Api;
using Jarvis.Simulator.Hosting;
using Jarvis.Simulator.Replay;

namespace Jarvis.Simulator.Tests.Api;

public sealed class ReplayTests : IDisposable
{
    private const string Header = """{"format":"jarvis-report","version":1,"clusters":""";
    private const string Report =
        Header
        + """
            [{"responses":[
            {"path":"/version","status":200,"data":{"version":"8.4.1"}},
            {"path":"/log","query":{"limit":"5000"},"status":200,"data":[{"n":1},{"n":2},{"n":3}]},
            {"path":"/content","query":{"content":"backup"},"status":200,"data":[{"content":"backup","vmid":"100"},{"content":"backup","vmid":101}]},
            {"path":"/slow","status":null,"failure":"Timeout","error":""}
            ]},{"responses":[{"path":"/version","status":200,"data":{"version":"7.4"}}]}]}
            """;

    private readonly string file = Path.GetTempFileName();

    public void Dispose() => File.Delete(file);

    [Theory]
    [InlineData("", "the file is empty")]
    [InlineData(Header + "[{", "not valid JSON at line 1")]
    [InlineData("[]", "not a report")]
    [InlineData("""{"format":"jarvis-report","version":2}""", "format version is 2")]
    [InlineData(Header + "[]}", "no cluster 1")]
    [InlineData(Header + "[{}]}", "has no responses")]
    [InlineData(Header + """[{"responses":[7]}]}""", "response 1 has no path")]
    [InlineData(Header + """[{"responses":[{"path":"/x"}]}]}""", "neither data nor an error")]
    [InlineData(Header + """[{"responses":[{"path":"/x","status":7}]}]}""", "from 200 to 599")]
    public void A_bad_file_is_refused_with_its_name_and_the_cause(string content, string cause)
    {
        File.WriteAllText(file, content);

        var error = Assert.Throws<ArgumentException>(() => ReportReader.Read(file, 1));

        Assert.Contains(file, error.Message, StringComparison.Ordinal);
        Assert.Contains(cause, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("utf-8", 1, "8.4.1")]
    [InlineData("utf-16", 2, "7.4")]
    public void A_file_saved_on_Windows_is_read(string encoding, int cluster, string version)
    {
        File.WriteAllText(file, Report.ReplaceLineEndings("\r\n"), Encoding.GetEncoding(encoding));

        Assert.Equal(version, new ReportReplay(ReportReader.Read(file, cluster), TimeProvider.System).Version);
    }

    [Theory]
    [InlineData("GET", "/log?start=1&limit=1", 200, """{"data":[{"n":2}],"total":3}""")]
    [InlineData("GET", "/content?content=backup&vmid=100", 200, """{"data":[{"content":"backup","vmid":"100"}]}""")]
    [InlineData("GET", "/content", 500, "no response for GET /content")]
    [InlineData("GET", "/slow", 595, "Timeout")]
    [InlineData("POST", "/version", 403, "read-only")]
    [InlineData("DELETE", "/version", 403, "read-only")]
    public void Requests_are_answered_from_the_report(string method, string path, int status, string expected)
    {
        File.WriteAllText(file, Report);

        var response = new ReportReplay(ReportReader.Read(file, 1), TimeProvider.System).Respond(
            method,
            RequestTarget.Parse("/api2/json" + path)!
        );

        Assert.Equal(status, response.Status);
        Assert.Contains(
            expected,
            status == 200 ? Encoding.UTF8.GetString(response.Body.Span) : response.Reason,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("--replay r.json --scenario=homelab", "--scenario cannot be combined with --replay")]
    [InlineData("--replay-cluster 2", "--replay-cluster needs --replay")]
    public void Conflicting_flags_are_refused(string line, string message) =>
        Assert.StartsWith(
            message,
            Assert.Throws<ArgumentException>(() => SimulatorCommandLine.Parse(line.Split(' '))).Message,
            StringComparison.Ordinal
        );
}
