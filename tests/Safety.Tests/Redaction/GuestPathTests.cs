namespace Jarvis.Safety.Tests.Redaction;

public sealed class GuestPathTests
{
    [Theory]
    [InlineData("/opt/app/.env", true)]
    [InlineData("/opt/app/.env.production", true)]
    [InlineData("/opt/app/stack.env", true)]
    [InlineData("/opt/app/.env/file", false)]
    [InlineData("/root/.ssh/.env", false)]
    [InlineData("/etc/jarvis/jarvis.env", false)]
    public void E03_an_env_file_is_read_only_in_a_guest(string path, bool isAllowedInGuest)
    {
        Assert.Equal(isAllowedInGuest, Record.Exception(() => PathPolicy.Usual.ToReadInGuest(path)) is null);
        Assert.Throws<PathRefusedException>(() => PathPolicy.Usual.ToRead(path));
    }

    [Theory]
    [InlineData("/docker/app", "/docker/app/compose.yaml", true)]
    [InlineData("/data/stacks/x/", "/data/stacks/x/.env", true)]
    [InlineData("/var/discourse", "/var/discourse/app.yml", true)]
    [InlineData("/docker/app", "/docker/application/compose.yaml", false)]
    [InlineData("/docker/app", "/docker/app/site.key", false)]
    [InlineData("/docker", "/docker/closed/a", false)]
    [InlineData("/", "/data/a", false)]
    [InlineData("//.", "/data/a", false)]
    [InlineData("/docker/..", "/data/a", false)]
    [InlineData("data", "/data/a", false)]
    [InlineData("/var", "/var/spool/cron/root", false)]
    [InlineData("/var/backups/x", "/var/backups/x/a", false)]
    [InlineData("/proc/1", "/proc/1/environ", false)]
    [InlineData("/boot", "/boot/grub/grub.cfg", false)]
    public void E03_a_compose_project_opens_its_folder_and_nothing_that_is_denied(
        string folder,
        string path,
        bool isAllowed
    )
    {
        var policy = new PathPolicy([], ["/docker/closed"]).WithProjectFolders([folder]);

        Assert.Equal(isAllowed, Record.Exception(() => policy.ToReadInGuest(path)) is null);
        Assert.Throws<PathRefusedException>(() => policy.ToRead(path));
    }
}
