using Jarvis.Platform.Auth;

namespace Jarvis.Server.Tests.Platform.Auth;

public sealed class TotpCodesTests
{
    // The key of RFC 6238, appendix B: "12345678901234567890".
    private const string Secret = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

    // The RFC's codes for two consecutive steps.
    private const string PreviousCode = "081804";
    private const string CurrentCode = "050471";
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1111111111);
    private readonly SecondFactorRow _row = new() { UserName = "ada", UserHandle = "handle" };

    [Theory]
    [InlineData(59L, 0x1L, "94287082")]
    [InlineData(1111111109L, 0x23523ECL, "07081804")]
    [InlineData(1111111111L, 0x23523EDL, "14050471")]
    [InlineData(1234567890L, 0x273EF07L, "89005924")]
    [InlineData(2000000000L, 0x3F940AAL, "69279037")]
    [InlineData(20000000000L, 0x27BC86AAL, "65353130")]
    public void Accepts_the_last_six_digits_of_the_RFC_6238_SHA1_vectors(long seconds, long step, string code) =>
        Assert.Equal(step, TotpCodes.FindStep(Secret, code[2..], DateTimeOffset.FromUnixTimeSeconds(seconds)));

    [Theory]
    [InlineData(-60, false)]
    [InlineData(-30, true)]
    [InlineData(30, true)]
    [InlineData(60, false)]
    public void Allows_one_step_of_clock_drift(int seconds, bool accepted) =>
        Assert.Equal(accepted, TotpCodes.FindStep(Secret, "050 471", Now.AddSeconds(seconds)) is not null);

    [Theory]
    [InlineData("")]
    [InlineData("05047")]
    [InlineData("0504710")]
    [InlineData("０５０４７１")]
    public void Refuses_malformed_codes(string code) => Assert.Null(TotpCodes.FindStep(Secret, code, Now));

    [Fact]
    public void Refuses_a_used_code_and_older_codes()
    {
        Assert.IsType<SecondFactorResult.Verified>(Verify(CurrentCode));
        Assert.All([CurrentCode, PreviousCode], code =>
            Assert.Contains(
                "already used",
                Assert.IsType<SecondFactorResult.Refused>(Verify(code)).Reason,
                StringComparison.Ordinal
            )
        );
    }

    [Fact]
    public void Five_wrong_codes_block_even_the_correct_code_for_30_seconds()
    {
        for (var i = 0; i < TotpCodes.FreeAttempts; i++)
        {
            Assert.IsType<SecondFactorResult.Refused>(Verify("000000"));
        }

        Assert.Equal(new SecondFactorResult.Throttled(TimeSpan.FromSeconds(30)), Verify(CurrentCode));
        Assert.IsType<SecondFactorResult.Verified>(TotpCodes.Verify(_row, Secret, CurrentCode, Now.AddSeconds(30)));
        Assert.Equal(0, _row.TotpFailures);
    }

    [Fact]
    public void A_code_that_was_used_while_the_clock_was_ahead_does_not_refuse_current_codes()
    {
        Assert.IsType<SecondFactorResult.Verified>(
            TotpCodes.Verify(_row, Secret, "005924", DateTimeOffset.FromUnixTimeSeconds(1234567890))
        );

        Assert.IsType<SecondFactorResult.Verified>(Verify(CurrentCode));
        Assert.IsType<SecondFactorResult.Refused>(Verify(CurrentCode));
    }

    [Fact]
    public void Setting_the_clock_back_does_not_extend_a_block()
    {
        for (var i = 0; i < TotpCodes.FreeAttempts; i++)
        {
            TotpCodes.Verify(_row, Secret, "000000", Now.AddHours(2));
        }

        Assert.Equal(new SecondFactorResult.Throttled(TimeSpan.FromSeconds(30)), Verify(CurrentCode));
        Assert.IsType<SecondFactorResult.Verified>(TotpCodes.Verify(_row, Secret, CurrentCode, Now.AddSeconds(30)));
    }

    [Fact]
    public void Delay_doubles_up_to_one_hour()
    {
        var now = Now;
        var delays = new List<double>();
        for (var i = 0; i < 50; i++)
        {
            TotpCodes.Verify(_row, Secret, "000000", now);
            delays.Add(((_row.TotpBlockedUntil ?? now) - now).TotalSeconds);
            now = _row.TotpBlockedUntil ?? now;
        }

        Assert.Equal([0, 0, 0, 0, 30, 60, 120, 240, 480, 960, 1920], delays.Take(11));
        Assert.All(delays.Skip(11), delay => Assert.Equal(3600, delay));
    }

    [Fact]
    public void Recovery_code_works_once_for_its_own_account_and_lifts_the_block()
    {
        var (codes, hashes) = RecoveryCodes.Create("ada");
        _row.RecoveryCodeHashes = hashes;
        _row.TotpBlockedUntil = Now.AddHours(1);
        var otherAccount = new SecondFactorRow
        {
            UserName = "bob",
            UserHandle = "other",
            RecoveryCodeHashes = hashes,
        };

        Assert.IsType<SecondFactorResult.Refused>(RecoveryCodes.Consume(otherAccount, codes[0]));
        Assert.IsType<SecondFactorResult.Refused>(RecoveryCodes.Consume(_row, ""));
        Assert.IsType<SecondFactorResult.Verified>(
            RecoveryCodes.Consume(_row, codes[0].Replace('-', ' ').ToLowerInvariant())
        );
        Assert.IsType<SecondFactorResult.Refused>(RecoveryCodes.Consume(_row, codes[0]));
        Assert.Equal(9, RecoveryCodes.CountUnused(_row));
        Assert.IsType<SecondFactorResult.Verified>(Verify(CurrentCode));
    }

    private SecondFactorResult Verify(string code) => TotpCodes.Verify(_row, Secret, code, Now);
}
