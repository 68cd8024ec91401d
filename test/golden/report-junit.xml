<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="zabsim">
<testsuite name="first (seed 1)" tests="4" failures="0" errors="0" skipped="1" time="0.312">
  <properties>
    <property name="seed" value="1"/>
    <property name="version" value="0.1.0"/>
    <property name="fingerprint" value="0123456789abcdef"/>
  </properties>
  <testcase classname="first.promise" name="one-leader-an-epoch" time="0"/>
  <testcase classname="first.promise" name="total-order" time="0"/>
  <testcase classname="first.promise" name="watches" time="0">
    <skipped message="nothing in this run could have broken it"/>
  </testcase>
  <testcase classname="first.expectation" name="two leaders in all" time="0"/>
</testsuite>
<testsuite name="mine &amp; yours.yaml (seed &lt;2&gt;)" tests="2" failures="2" errors="0" skipped="0" time="0.312">
  <properties>
    <property name="seed" value="&lt;2&gt;"/>
    <property name="version" value="0.1.0"/>
    <property name="fingerprint" value="0123456789abcdef"/>
  </properties>
  <testcase classname="mine &amp; yours.yaml.promise" name="total-order" time="0">
    <failure message="&quot;total-order&quot; is broken.">✘ &quot;total-order&quot; is broken.
  Seen   &quot;total-order&quot; is broken: a &lt; b &amp; &quot;c&quot;
         second  line
npx zabsim --escaped view &quot;mine \u0026 yours.yaml&quot; --seed &quot;\u003c2\u003e&quot;
To repeat this run (fingerprint 0123456789abcdef):
npx zabsim --escaped replay &quot;mine \u0026 yours.yaml:_2_:z…&quot;</failure>
  </testcase>
  <testcase classname="mine &amp; yours.yaml.expectation" name="a leader" time="0">
    <failure message="The run missed `a leader`; seen instead: none.">✘ The run missed `a leader`; seen instead: none.
npx zabsim --escaped view &quot;mine \u0026 yours.yaml&quot; --seed &quot;\u003c2\u003e&quot;
To repeat this run (fingerprint 0123456789abcdef):
npx zabsim --escaped replay &quot;mine \u0026 yours.yaml:_2_:z…&quot;</failure>
  </testcase>
</testsuite>
</testsuites>
