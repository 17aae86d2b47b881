using Jarvis.Server.Cli;
using Microsoft.Extensions.Configuration;

namespace Jarvis.Server.Tests.Server.Cli;

public sealed class PasswordFilePathTests
{
    [Theory]
    [InlineData("", "setting")]
    [InlineData("variable", "variable")]
    public void The_variable_overrides_the_setting_unless_it_is_empty(string variable, string expected)
    {
        using var configuration = new ConfigurationManager();
        configuration["JARVIS_ADMIN_PASSWORD_FILE"] = variable;
        configuration["Auth:AdminPasswordFile"] = "setting";

        Assert.Equal(expected, PasswordFileCheck.GetPath(configuration));
    }
}
