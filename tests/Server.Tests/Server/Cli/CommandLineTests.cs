using Jarvis.Server.Cli;

namespace Jarvis.Server.Tests.Server.Cli;

public sealed class CommandLineTests
{
    [Theory]
    [InlineData("frobnicate", "Unknown command 'frobnicate'.")]
    [InlineData("admin", "Unknown command 'admin'.")]
    [InlineData("--frobnicate", "Unknown option '--frobnicate'.")]
    [InlineData("--prot 5", "Unknown option '--prot'.")]
    [InlineData("--port", "--port needs a value.")]
    [InlineData("serve now", "Unexpected argument 'now'.")]
    [InlineData("doctor --listen 5", "Unknown option '--listen'.")]
    [InlineData("backup", "FILE|FOLDER is missing.")]
    [InlineData("backup a b", "Unexpected argument 'b'.")]
    [InlineData("backup --bogus", "Unknown option '--bogus'.")]
    [InlineData("backup a --data --port 1", "--data needs a value.")]
    [InlineData("--Server:Port", "--Server:Port needs a value.")]
    [InlineData("--listen 1 --listen 2", "--listen can be given only once.")]
    [InlineData("restore", "FILE is missing.")]
    [InlineData("restore a --replace=yes", "--replace takes no value.")]
    [InlineData("restore a --replace --replace", "--replace can be given only once.")]
    [InlineData("admin reset-password --user", "--user needs a value.")]
    [InlineData("admin reset-password hunter2hunter2", "Unexpected argument 'hunter2hunter2'.")]
    public async Task Invalid_arguments_print_an_error_and_the_usage(string line, string reason)
    {
        var run = await CliRun.ExecuteAsync(line.Split(' '));
        Assert.Equal(64, run.Code);
        Assert.StartsWith($"jarvis: {reason}", run.Error, StringComparison.Ordinal);
        Assert.Contains("Usage: jarvis", run.Error, StringComparison.Ordinal);
        Assert.Empty(run.Output);
    }

    [Fact]
    public async Task Every_command_and_option_is_in_the_help()
    {
        var all = await CliRun.ExecuteAsync("--help");
        foreach (var command in CliCommands.All)
        {
            Assert.Contains(command.Description, all.Output, StringComparison.Ordinal);
            var commandHelp = await CliRun.ExecuteAsync([.. command.Name.Split(' '), "--help"]);
            Assert.Equal(0, commandHelp.Code);
            Assert.All(command.Flags, f =>
                Assert.Contains(f.Flag.TrimEnd('='), commandHelp.Output, StringComparison.Ordinal)
            );
        }
    }

    [Theory]
    [InlineData("--Server:Port 5081 --Data:Folder /d", "--Server:Port=5081 --Data:Folder=/d")]
    [InlineData("--Server:Port=5081 Server:Address=::1", "--Server:Port=5081 --Server:Address=::1")]
    [InlineData("--port 5081 --data=/d --web /w", "--Server:Port=5081 --Data:Folder=/d --Web:Root=/w")]
    [InlineData("--Server:Port 1 --PORT 2 /Server:Port=3", "--Server:Port=1 --Server:Port=2 --Server:Port=3")]
    [InlineData("--data:folder=/d --web= --port -1", "--data:folder=/d --Web:Root= --Server:Port=-1")]
    [InlineData("--data @d --web a:b=c --config serve", "--Data:Folder=@d --Web:Root=a:b=c --config=serve")]
    public void Settings_are_accepted_in_every_supported_form(string line, string settings)
    {
        var (parsed, error) = CommandLine.Parse(
            CliCommands.All[0],
            line.Split(' '),
            new(() => null, TextWriter.Null, TextWriter.Null)
        );
        Assert.Null(error);
        Assert.Equal(settings, string.Join(' ', parsed!.Settings));
    }

    [Theory]
    [InlineData("restore")]
    [InlineData("/backups/jarvis")]
    [InlineData("[old]")]
    [InlineData("@list")]
    [InlineData("true")]
    public void A_file_name_has_no_special_meaning(string file)
    {
        var (parsed, error) = CommandLine.Parse(
            CliCommands.All.Single(command => command.Name == "restore"),
            ["--replace", file],
            new(() => null, TextWriter.Null, TextWriter.Null)
        );

        Assert.Null(error);
        Assert.Equal(file, Assert.Single(parsed!.Positionals));
        Assert.Equal("", parsed.Flags["--replace"]);
    }

    [Theory]
    [InlineData("--report", "")]
    [InlineData("--report --data /d", "")]
    [InlineData("--report --Server:Port=1", "")]
    [InlineData("--report out.json", "out.json")]
    [InlineData("--report=out.json --data /d", "out.json")]
    public void The_report_option_takes_an_optional_file(string line, string file)
    {
        var (parsed, error) = CommandLine.Parse(
            CliCommands.All.Single(command => command.Name == "doctor"),
            line.Split(' '),
            new(() => null, TextWriter.Null, TextWriter.Null)
        );

        Assert.Null(error);
        Assert.Equal(file, parsed!.Flags["--report"]);
    }

    [Theory]
    [InlineData("5443", "--Server:Port=5443")]
    [InlineData("10.0.0.5", "--Server:Address=10.0.0.5")]
    [InlineData("0.0.0.0:5443", "--Server:Address=0.0.0.0 --Server:Port=5443")]
    [InlineData("[::]:5443", "--Server:Address=:: --Server:Port=5443")]
    [InlineData("::1", "--Server:Address=::1")]
    [InlineData("localhost:0", "--Server:Address=localhost --Server:Port=0")]
    [InlineData("my.host:5443", null)]
    [InlineData("0.0.0.0:70000", null)]
    [InlineData(":5443", null)]
    [InlineData("everywhere", null)]
    public void Listen_takes_an_address_a_port_or_both(string text, string? settings) =>
        Assert.Equal(settings, ServeCommand.ParseListenOption(text) is { } parts ? string.Join(' ', parts) : null);

    [Theory]
    [InlineData("--listen everywhere", "invalid --listen value 'everywhere'. Specify an address, a port or both")]
    [InlineData(
        "--listen 0.0.0.0 --behind-proxy proxy.lan",
        "'proxy.lan' is invalid: expected a network such as 10.0.0.5/32"
    )]
    [InlineData("--behind-proxy 0.0.0.0/0", "it matches every address")]
    public async Task Invalid_listen_options_exit_with_78(string line, string reason)
    {
        var run = await CliRun.ExecuteAsync(line.Split(' '));
        Assert.Equal(78, run.Code);
        Assert.Contains(reason, run.Error, StringComparison.Ordinal);
    }
}
