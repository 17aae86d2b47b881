using Jarvis.Maintenance.Apps;
using Jarvis.Maintenance.Updates;

namespace Jarvis.Server.Tests.Maintenance.Updates;

public sealed class ComposeProjectTests
{
    [Theory]
    [InlineData("--help", "web", "/opt/a.yaml", "/opt")]
    [InlineData("shop", "--build", "/opt/a.yaml", "/opt")]
    [InlineData("shop", "a b", "/opt/a.yaml", "/opt")]
    [InlineData("shop", "web", "/opt/$(id).yaml", "/opt")]
    [InlineData("shop", "web", "../a.yaml", "/opt")]
    [InlineData("shop", "web", "/opt/a.yaml", "-opt")]
    [InlineData("shop", "web", "/opt/a.yaml", null)]
    public void A_hostile_label_is_refused(string name, string service, string file, string? folder) =>
        Assert.Contains(
            "does not pass to a command",
            Create(new(name, service, [file], folder, false)).FindObstacle(),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("localhost/shop:1")]
    [InlineData("redis:8@sha256:0123")]
    [InlineData("--all-tags")]
    public void Only_a_tag_in_a_registry_is_pulled(string image) =>
        Assert.Empty(Create(new("shop", "web", ["/opt/a.yaml"], "/opt", false), image).Pullable);

    [Theory]
    [InlineData("mariadb", true)]
    [InlineData("postgres:alpine3.22", true)]
    [InlineData("postgres:16-alpine3.22", false)]
    [InlineData("pgvector/pgvector:pg16", false)]
    [InlineData("nginx:latest", false)]
    public void Only_the_version_of_a_database_itself_pins_it(string image, bool isUnversioned)
    {
        var project = Create(new("shop", "db", ["/opt/a.yaml"], "/opt", false), image);

        Assert.Equal(isUnversioned, ComposeProject.IsUnversionedDatabase(project.Running[0]));
    }

    [Fact]
    public void Each_path_is_one_argument()
    {
        var project = Create(
            new("shop", "web", ["a.yaml"], "/opt/my shop", false) { EnvironmentFiles = ["/etc/shop.env"] }
        );

        Assert.Null(project.FindObstacle());
        Assert.Equal(
            ["docker", "shop", "/opt/my shop", "--file", "/opt/my shop/a.yaml", "--env-file", "/etc/shop.env", "pull"],
            project.CreateCommand("pull")[4..]
        );
    }

    private static ComposeProject Create(ComposeLabels labels, string image = "example/shop:1")
    {
        var container = new GuestContainer(AppKind.Docker, "1", "shop", image, new('a', 64), "running")
        {
            Compose = labels,
            RepoDigests = ["example/shop@sha256:1"],
        };
        return new([container], [container]);
    }
}
